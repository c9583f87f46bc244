package param

import (
	"math/big"
	"strconv"
	"strings"
)

// NormalizeInteger reads an integer as people type it, such as 1000, 1e6 or 1.5e3. It returns the number in
// plain digits, so that strconv can check whether it fits. It returns false if the text is not an integer.
func NormalizeInteger(text string) (string, bool) {
	const (
		maxLength = 40  // the longest text, in characters
		maxBits   = 999 // far more than any integer type holds, but still quick to convert to digits
	)

	hasOtherCharacters := strings.Trim(text, "0123456789.eE+-") != ""
	if len(text) > maxLength || hasOtherCharacters {
		return "", false
	}

	if plain, err := strconv.ParseInt(text, 10, 64); err == nil {
		return strconv.FormatInt(plain, 10), true
	}

	number, ok := new(big.Rat).SetString(text)
	if !ok || !number.IsInt() || number.Num().BitLen() > maxBits {
		return "", false
	}
	return number.Num().String(), true
}
