package testenv

import (
	"encoding/json"
	"strconv"
	"strings"
)

// LookUp returns the value at a path of a decoded JSON value as text. It returns a string as it is, any other value as
// JSON, and "missing" if the path leads nowhere. In a path, "*" means all elements of a list, and "len" its length.
func LookUp(v any, path []string) string {
	if len(path) == 0 {
		if text, ok := v.(string); ok {
			return text
		}
		text, err := json.Marshal(v)
		if err != nil {
			return err.Error()
		}
		return string(text)
	}

	switch v := v.(type) {
	case map[string]any:
		if inner, ok := v[path[0]]; ok {
			return LookUp(inner, path[1:])
		}
	case []any:
		if path[0] == "len" {
			return strconv.Itoa(len(v))
		}
		if path[0] == "*" {
			all := make([]string, len(v))
			for i, inner := range v {
				all[i] = LookUp(inner, path[1:])
			}
			return strings.Join(all, ",")
		}
		if i, err := strconv.Atoi(path[0]); err == nil && i >= 0 && i < len(v) {
			return LookUp(v[i], path[1:])
		}
	}
	return "missing"
}
