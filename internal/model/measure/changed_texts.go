package measure

// ChangedTexts counts the deliveries at live, measured nodes, and how many of them have a changed text. A text is
// changed if it differs from the text that the origin published.
type ChangedTexts struct {
	Deliveries int // all deliveries
	Delivered  int // the deliveries that brought a changed text
	Held       int // the deliveries whose node holds a changed text at the end of the run
}

// SetMetrics sets changed_delivered and changed_held. Without a delivery both are NaN, which Result.Set ignores.
func (c ChangedTexts) SetMetrics(r *Result) {
	r.Set("changed_delivered", float64(c.Delivered)/float64(c.Deliveries))
	r.Set("changed_held", float64(c.Held)/float64(c.Deliveries))
}
