package slice

import (
	"context"
	"maps"
	"sync"
	"time"

	"gossip/internal/cluster/record"
	"gossip/internal/secure"
)

// unusedClientAge is how long a Pool keeps a Client that nobody asks for. Each start of a network has new
// ones.
const unusedClientAge = 10 * time.Minute

// A Pool owns the clients of a program, and the requests that they make in the background. It has one Client
// for each slice and start, so a command waits for a silent host once, however often it opens the network.
//
// Several goroutines may use a Pool at once. The zero value is ready to use.
type Pool struct {
	mu         sync.Mutex
	clients    map[clientKey]*pooledClient
	cancels    map[*context.CancelFunc]bool // of the background requests that are under way
	isClosed   bool
	background sync.WaitGroup
}

type clientKey struct{ startID, addr string }

type pooledClient struct {
	*Client
	lastUsed time.Time
}

// Client returns the client for a host of a network. It does not connect.
func (p *Pool) Client(rec *record.Network, h record.Host, key *secure.Key) *Client {
	p.mu.Lock()
	defer p.mu.Unlock()
	id, now := clientKey{startID: rec.StartID, addr: h.Addr}, time.Now()
	if p.clients[id] == nil {
		if p.clients == nil {
			p.clients = make(map[clientKey]*pooledClient)
		}
		maps.DeleteFunc(p.clients, func(_ clientKey, c *pooledClient) bool {
			return now.Sub(c.lastUsed) > unusedClientAge
		})
		to := endpoint{name: h.Name, addr: h.Addr, network: rec.Network, startID: rec.StartID, key: key}
		p.clients[id] = &pooledClient{Client: &Client{endpoint: to, pool: p}}
	}
	p.clients[id].lastUsed = now
	return p.clients[id].Client
}

// Close interrupts the background requests and waits for them. Afterwards all hosts count as unreachable.
func (p *Pool) Close() {
	p.mu.Lock()
	p.isClosed = true
	for cancel := range p.cancels {
		(*cancel)()
	}
	p.mu.Unlock()
	p.background.Wait()
}

// inBackground runs a request in a new goroutine, with a context that ends when the pool is closed.
func (p *Pool) inBackground(run func(ctx context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.isClosed {
		cancel()
		go run(ctx) // it fails at once, and its caller waits for that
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
