package observe

// addDeprecatedFields adds "line", the whole text, which scripts written for release 7dd5df4 read. It must be
// called first: a log record that has an attribute of this name keeps it.
func (l LogLine) addDeprecatedFields(fields map[string]any) { fields["line"] = l.Text }
