package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"gossip/internal/core/tag"
)

// TagRequest is the payload of /TAG.
type TagRequest struct {
	Tags     []string `json:"tags"`
	TTLMS    *int64   `json:"ttl_ms,omitempty"`
	Recorded bool     `json:"recorded,omitempty"` // see tag.Change
}

// UntagRequest is the payload of /UNTAG.
type UntagRequest struct {
	Names    []string `json:"names"`
	Recorded bool     `json:"recorded,omitempty"` // see tag.Change
}

// TagsReply is the reply to /TAG and /UNTAG. Renewing a tag does not count as a change.
type TagsReply struct {
	ChangeReply
	NodeTags
	Holders    int  `json:"holders"`              // see PostReply.Holders
	Incomplete bool `json:"incomplete,omitempty"` // see ReadReply.Incomplete
}

// NodeTags are the tags of a node.
type NodeTags struct {
	Tags  []string         `json:"tags,omitempty"`       // NAME=VALUE, ascending
	TTLMS map[string]int64 `json:"tag_ttl_ms,omitempty"` // the remaining time of each tag that expires, by name
}

// NewNodeTags describes tags at the time now. The caller passes only tags that have not expired. A remaining time below
// 1 ms is therefore reported as 1 ms, not as 0.
func NewNodeTags(tags []tag.Tag, now time.Duration) NodeTags {
	result := NodeTags{Tags: tag.Texts(tags)}
	for _, t := range tags {
		if t.Expires == 0 {
			continue
		}
		if result.TTLMS == nil {
			result.TTLMS = make(map[string]int64)
		}
		result.TTLMS[tag.Name(t.Text)] = max((t.Expires - now).Milliseconds(), 1)
	}
	return result
}

// The values of Event.Change, which says what has happened to the tag of a TagEvent.
const (
	TagSet     = "set"
	TagRemoved = "removed"
	TagExpired = "expired"
)

// ParseTag parses the payload of /TAG.
func ParseTag(payload []byte) (c tag.Change, err error) {
	var r TagRequest
	if err := parseKnownFields(payload, &r); err != nil {
		return c, err
	}
	if r.Tags == nil {
		return c, errors.New(`the request has no "tags"`)
	}

	if r.TTLMS != nil {
		low, high := tag.MinTTL.Milliseconds(), tag.MaxTTL.Milliseconds()
		if *r.TTLMS < low || *r.TTLMS > high {
			return c, fmt.Errorf(`"ttl_ms" must be from %d to %d; omit it for tags that do not expire`, low, high)
		}
		c.TTL = time.Duration(*r.TTLMS) * time.Millisecond
	}

	c.Recorded = r.Recorded
	c.Set, err = tag.Add(nil, r.Tags...)
	return c, err
}

// ParseUntag parses the payload of /UNTAG.
func ParseUntag(payload []byte) (c tag.Change, err error) {
	var r UntagRequest
	if err := parseKnownFields(payload, &r); err != nil {
		return c, err
	}
	if r.Names == nil {
		return c, errors.New(`the request has no "names"`)
	}

	c.Recorded = r.Recorded
	c.Remove, err = tag.DistinctNames(r.Names)
	return c, err
}

// parseKnownFields is like ParseLists, but refuses unknown fields. A misspelled "ttl_ms" would otherwise give a tag
// that never expires.
func parseKnownFields(payload []byte, v any) error {
	if err := ParseLists(payload, v); err != nil {
		return err
	}

	strict := json.NewDecoder(bytes.NewReader(payload))
	strict.DisallowUnknownFields()
	if err := strict.Decode(v); err != nil {
		return fmt.Errorf("invalid request %s: %.80s", excerpt(payload), strings.TrimPrefix(err.Error(), "json: "))
	}
	return nil
}
