package ui

import (
	"context"
	"maps"
	"net/http"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
)

const (
	pageSize     = 6   // the number of messages that a list shows at a time
	maxTextRunes = 500 // the length at which the text of a message is shortened
)

// messagePage is a part of a list of messages, in which the newest come first.
type messagePage struct {
	Messages []listedMessage `json:"messages"`
	Skip     int             `json:"skip"`  // the number of newer messages
	Size     int             `json:"size"`  // the number of messages on a full page
	Total    int             `json:"total"` // the number of messages in the whole list

	// Problem says why the page may be incomplete. A node that ends while it is asked is no error of the request.
	Problem string `json:"problem,omitempty"`
}

// messageKey identifies a message. The time is a string in JSON, because JavaScript would round the number.
type messageKey struct {
	Origin int   `json:"origin"`
	TimeNS int64 `json:"time_ns,string"`
}

// messageSource says where to ask for a message.
type messageSource struct {
	messageKey
	Holder int `json:"holder"` // the ID of a node that holds the message
}

type listedMessage struct {
	Source messageSource `json:"source"`
	Text   string        `json:"text"`    // the shortened text, with its topic, as in get-messages
	From   string        `json:"from"`    // the ID of the origin, with its name
	SentMS int64         `json:"sent_ms"` // the time of sending, in Unix ms

	Paths []listedPath `json:"paths,omitempty"` // the paths are set only in the list of one node
}

// newMessagePage returns a page without paths. err is the error with which the messages were fetched, or nil.
func (o Options) newMessagePage(rec record.Network, messages []observe.HeldMessage, skip, total int,
	err error) messagePage {
	page := messagePage{Messages: []listedMessage{}, Skip: skip, Size: pageSize, Total: total}
	if err != nil {
		page.Problem = o.problemText(err)
	}

	for _, m := range messages {
		sentNS := observe.SentNS(rec.CreatedNS, m.TimeNS, m.Arrivals[0].AtNS)
		page.Messages = append(page.Messages, listedMessage{
			Source: messageSource{messageKey{m.Origin, m.TimeNS}, m.Holder},
			Text:   shownText(m.Text) + text.MessageSuffix(m.Topic, m.IsUrgent),
			From:   textPage(rec).Node(m.Origin),
			SentMS: sentNS / 1e6,
		})
	}
	return page
}

// shownText returns the text of a message as the commands print it, but shortened.
func shownText(message string) string { return text.Printable(text.Excerpt(message, maxTextRunes)) }

// textPage returns a page that names the nodes as the commands do. It has no writer.
func textPage(rec record.Network) text.Page { return text.Page{Label: rec.File.Label} }

// problemText returns an error with its hint.
func (o Options) problemText(err error) string {
	if hint := o.target().HintOf(err); hint != "" {
		return err.Error() + "; " + hint
	}
	return err.Error()
}

// pageRequest asks for a page of a list of messages.
type pageRequest struct {
	Skip int `json:"skip"`
}

func (p pageRequest) check() error {
	if p.Skip < 0 {
		return problem.Usagef("cannot skip %d messages", p.Skip).WithHint("skip 0 to get the newest messages")
	}
	return nil
}

// messageLister lists the messages that the nodes of the network hold. All tabs share it.
type messageLister struct {
	options  Options
	holdings observe.Holdings
}

// follow sends the first page whenever a survey shows that the stores of the nodes have changed, until ctx ends.
func (l *messageLister) follow(ctx context.Context, surveys <-chan map[int]observe.StoreVersion,
	send func(kind string, value any)) {
	var listed map[int]observe.StoreVersion // the stores of the last complete page
	for {
		select {
		case <-ctx.Done():
			return
		case stores := <-surveys:
			if listed != nil && maps.Equal(stores, listed) {
				continue
			}

			start := time.Now()
			page := l.page(ctx, stores, 0)
			send("messages", page)
			listed = stores
			if page.Problem != "" {
				listed = nil
			}
			wait.Sleep(ctx, time.Since(start)) // under load, the lists take at most half of the time
		}
	}
}

// serve replies with a page of older messages.
func (l *messageLister) serve(r *http.Request) (messagePage, error) {
	var request pageRequest
	if err := readRequest(r, &request, `"skip"`); err != nil {
		return messagePage{}, err
	}
	if err := request.check(); err != nil {
		return messagePage{}, err
	}

	_, nodes, err := l.options.surveyNetwork(r.Context())
	if err != nil {
		return l.options.newMessagePage(record.Network{}, nil, request.Skip, 0, err), nil
	}
	return l.page(r.Context(), observe.StoreVersions(nodes), request.Skip), nil
}

func (l *messageLister) page(ctx context.Context, stores map[int]observe.StoreVersion, skip int) messagePage {
	network, err := l.options.StateDir.Open(l.options.Network)
	if err != nil {
		return l.options.newMessagePage(record.Network{}, nil, skip, 0, err)
	}

	messages, total, err := l.holdings.List(ctx, network, stores, observe.Range{Skip: skip, Count: pageSize})
	return l.options.newMessagePage(network.Record(), messages, skip, total, err)
}
