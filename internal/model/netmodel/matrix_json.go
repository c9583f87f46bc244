package netmodel

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// jsonBeginning matches the beginning of a JSON object, or of an array of arrays or objects.
var jsonBeginning = lazyre.New(`^\s*(\{\s*"|\[\s*[\[{])`)

// A member is a key of a JSON object and its value.
type member struct {
	key   string
	value json.RawMessage
}

// readJSON reads an object that has an object of times for each place, such as {"fra": {"iad": 90}}. This object may
// be the member "data" of an outer object, as cloudping publishes it.
func readJSON(text []byte, format timeFormat) (*Matrix, error) {
	rows, err := members(text)
	if err != nil {
		return nil, err
	}
	if at := slices.IndexFunc(rows, func(m member) bool { return m.key == "data" }); at >= 0 {
		if rows, err = members(rows[at].value); err != nil {
			return nil, err
		}
	}

	var pairs []table.Row
	for _, row := range rows {
		cells, err := members(row.value)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", quoted(row.key), err)
		}

		for _, cell := range cells {
			timeText := string(bytes.Trim(cell.value, `"`)) // a time may be a number, or a string such as "90ms"
			pairs = append(pairs, table.Row{Cells: []string{row.key, cell.key, timeText}})
		}
		if len(pairs) > maxListLines {
			return nil, fmt.Errorf("JSON can have at most %d times; write a matrix instead", maxListLines)
		}
	}
	return readPairs(pairs, format, "")
}

// members returns the members of an object in their order.
func members(object []byte) (list []member, _ error) {
	const hint = `write the JSON as {"fra": {"iad": 90}, "iad": {"fra": 91}}, or save the times as CSV with ` +
		"the header from,to,time"
	if err := json.Unmarshal(object, new(json.RawMessage)); err != nil {
		return nil, table.Hinted(hint, "invalid JSON: %w", err)
	}

	decoder := json.NewDecoder(bytes.NewReader(object))
	if start, _ := decoder.Token(); start != json.Delim('{') {
		return nil, table.Hinted(hint, "expected a JSON object with the places as keys")
	}

	for decoder.More() {
		key, _ := decoder.Token() // no errors are possible, because Unmarshal has validated the text
		m := member{key: fmt.Sprint(key)}
		_ = decoder.Decode(&m.value)
		list = append(list, m)
	}
	return list, nil
}
