package text

// An Object is a JSON object that keeps the order of its names.
type Object []member

type member struct {
	name  string
	value any
}

// Add appends a name and its value.
func (o *Object) Add(name string, value any) { *o = append(*o, member{name, value}) }

// MarshalJSON implements json.Marshaler.
func (o Object) MarshalJSON() ([]byte, error) {
	object := []byte("{")
	for i, m := range o {
		name, _ := JSONLine(m.name) // it cannot fail for a string
		value, err := JSONLine(m.value)
		if err != nil {
			return nil, err
		}

		if i > 0 {
			object = append(object, ',')
		}
		// The name and the value end in newlines, which encoding/json removes from the result of MarshalJSON.
		object = append(object, name...)
		object = append(object, ':')
		object = append(object, value...)
	}
	return append(object, '}'), nil
}
