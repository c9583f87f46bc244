package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestForgedTexts(t *testing.T) {
	var f forger
	for text, want := range map[string]string{
		"a": "!", "é": "!", "m12": "!f", "Hello, World": "!forged!for", "!forget": "!forge",
	} {
		original := &Message{Key: Key{Origin: 1, Time: 1}, Text: text, Topic: "news", Signature: "signature"}
		forged := f.forge(original)
		assert.Equal(t, Message{Key: original.Key, Text: want, Topic: "news", Signature: "signature"}, *forged)
		assert.True(t, forged.beats(original), text)
		assert.False(t, IsForged(text), text)
		assert.True(t, IsForged(want), want)
		assert.Same(t, forged, new(forger).forge(forged), "a second node does not change it again")
	}
}
