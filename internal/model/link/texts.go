package link

// Texts has the optional delays and limits of a network, in the syntax of their flags. Results and traces embed it.
// Do not add a field for a new setting: results get the text of such a setting from its row in package settings.
type Texts struct {
	Between    string `json:"latency_between,omitempty"`
	Table      string `json:"latency_table,omitempty"` // see Table.Source
	Jitter     string `json:"latency_jitter,omitempty"`
	Processing string `json:"processing_delay,omitempty"`
	Upload     string `json:"upload,omitempty"`
}

// Texts returns the texts of the settings. The text of a setting that the network does not use is empty.
func (s Settings) Texts() Texts {
	t := Texts{
		Between:    s.Between.TextOrEmpty(),
		Jitter:     s.Jitter.TextOrEmpty(),
		Processing: s.Processing.TextOrEmpty(),
	}

	if s.Table != nil {
		t.Table = s.Table.Source
	}
	if s.Uploads != nil {
		t.Upload = s.Uploads.Text
	}
	return t
}
