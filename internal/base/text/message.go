package text

// MessageSuffix returns the words that follow the text of a message: " (topic blocks)", " (urgent)", or none.
func MessageSuffix(topic string, isUrgent bool) (suffix string) {
	if topic != "" {
		suffix = " (topic " + Printable(topic) + ")"
	}
	if isUrgent {
		suffix += " (urgent)"
	}
	return suffix
}
