package observe

// addDeprecatedFields adds the field "line" with the whole text. Scripts written for release 7dd5df4 read that
// field. Call it before adding other fields, so that a log attribute named "line" takes precedence.
func (l LogLine) addDeprecatedFields(fields map[string]any) { fields["line"] = l.Text }
