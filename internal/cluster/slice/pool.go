package slice

import (
	"cmp"
	"context"
	"maps"
	"sync"
	"time"

	"gossip/internal/cluster/record"
	"gossip/internal/real/keytls"
)

const (
	// unusedClientAge is how long a Pool keeps a Client that nobody asks for. Each start of a network gets new
	// clients, so the old ones would pile up.
	unusedClientAge = 10 * time.Minute
	// idleTimeout is how long a Pool keeps a connection without a request. It is short because TCP backs off
	// while a host is cut off, and an old connection can then stay silent although the host is back.
	idleTimeout = 5 * time.Second
)

// A Pool owns the clients of a program, their idle connections, and the requests that they make in the
// background. It has one Client for each slice and each start of a network. A Client remembers that its host is
// unreachable, so a command waits for a silent host only once, however often it opens the network.
//
// Several goroutines may use a Pool at once. The zero value keeps no idle connections, and so need not be
// closed.
type Pool struct {
	mu         sync.Mutex
	clients    map[clientKey]*pooledClient
	idle       map[*Client]idleConn         // the idle connection of each client; nil if the pool keeps none
	cancels    map[*context.CancelFunc]bool // one per background request; pointers, because a func cannot be a key
	isClosed   bool
	background sync.WaitGroup
}

// NewPool returns a Pool that keeps one connection to each slice open between queries, so that a caller that
// polls needs no new TLS handshake each time. The caller closes it.
func NewPool() *Pool { return &Pool{idle: make(map[*Client]idleConn)} }

type idleConn struct {
	conn   *clientConn
	expiry *time.Timer // closes the connection after idleTimeout
}

type clientKey struct{ startID, addr string }

type pooledClient struct {
	*Client
	lastUsed time.Time
}

// Client returns the client for a host of a network. It does not connect.
func (p *Pool) Client(rec *record.Network, h record.Host, key *keytls.Key) *Client {
	p.mu.Lock()
	defer p.mu.Unlock()

	id := clientKey{startID: rec.StartID, addr: h.Addr}
	now := time.Now()
	if p.clients[id] == nil {
		if p.clients == nil {
			p.clients = make(map[clientKey]*pooledClient)
		}
		maps.DeleteFunc(p.clients, func(_ clientKey, c *pooledClient) bool {
			return now.Sub(c.lastUsed) > unusedClientAge
		})

		to := endpoint{
			name:      h.Name,
			addr:      h.Addr,
			network:   cmp.Or(rec.SliceNetwork, rec.Network),
			startID:   rec.StartID,
			key:       key,
			isOnNomad: rec.Job != nil,
		}
		p.clients[id] = &pooledClient{Client: &Client{endpoint: to, pool: p}}
	}

	p.clients[id].lastUsed = now
	return p.clients[id].Client
}

// Close closes the idle connections, interrupts the background requests and waits for them. Afterwards all
// hosts count as unreachable.
func (p *Pool) Close() {
	p.mu.Lock()
	for _, idle := range p.idle {
		idle.expiry.Stop()
		idle.conn.close()
	}
	p.idle = nil
	p.isClosed = true
	for cancel := range p.cancels {
		(*cancel)()
	}
	p.mu.Unlock()

	p.background.Wait()
}

// takeIdle removes the idle connection of a client from the pool and returns it; nil if there is none.
func (p *Pool) takeIdle(c *Client) *clientConn {
	p.mu.Lock()
	defer p.mu.Unlock()
	idle, exists := p.idle[c]
	if exists {
		idle.expiry.Stop()
		delete(p.idle, c)
	}
	return idle.conn
}

// putIdle keeps a connection for the next query of a client, or closes it.
func (p *Pool) putIdle(c *Client, conn *clientConn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, hasOne := p.idle[c]
	keepsConnections := p.idle != nil
	if hasOne || !keepsConnections {
		conn.close()
		return
	}

	expiry := time.AfterFunc(idleTimeout, func() {
		if expired := p.takeIdle(c); expired != nil {
			expired.close()
		}
	})
	p.idle[c] = idleConn{conn: conn, expiry: expiry}
}

// inBackground runs a request in a new goroutine, with a context that ends when the pool is closed.
func (p *Pool) inBackground(run func(ctx context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.isClosed {
		cancel()
		go run(ctx) // the request fails at once, but must run because a caller waits for its result
		return
	}

	if p.cancels == nil {
		p.cancels = make(map[*context.CancelFunc]bool)
	}
	p.cancels[&cancel] = true
	p.background.Go(func() {
		defer cancel()
		run(ctx)

		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.cancels, &cancel)
	})
}
