// Command gossip-web serves the page on which one sees gossip spread, and the figures of a network for
// Prometheus. It is a program of its own because nodes are processes of gossip: with these libraries each
// node would take 350 KiB more.
//
// The commands gossip ui, simulate --ui, replay and metrics check their arguments, bind a port, and run it in
// their place.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strings"
	"syscall"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/prometheus/common/expfmt"

	"gossip/internal/caller"
	"gossip/internal/cluster"
	"gossip/internal/web"
)

type options struct {
	dir      cluster.StateDir
	network  string
	listener int
	page     bool
	settings string
	trace    string
	browser  bool
	json     bool
}

func main() {
	var o options
	flag.StringVar(&o.dir.Path, "state-dir", "", "`directory` of all networks")
	flag.StringVar(&o.dir.Executable, "gossip", "", "`program` that nodes run")
	flag.StringVar(&o.network, "network", "", "`name` of the network")
	flag.IntVar(&o.listener, "listener", 0, "`descriptor` of the socket; without it, print the metrics")
	flag.BoolVar(&o.page, "page", false, "serve the page, too")
	flag.StringVar(&o.settings, "settings", "", "what the page shows, as the `query` of its address")
	flag.StringVar(&o.trace, "trace", "", "`file` that the page replays")
	flag.BoolVar(&o.browser, "browser", false, "open the page in the browser")
	flag.BoolVar(&o.json, "json", false, "print the address as JSON")
	flag.Parse()
	if err := run(&o); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(o *options) error {
	if o.network == "" {
		return errors.New("gossip ui and gossip metrics run this program")
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector{o.dir, o.network})
	if o.listener == 0 {
		return printMetrics(registry)
	}
	handedOver := os.NewFile(uintptr(o.listener), "listener")
	listener, err := net.FileListener(handedOver) // a copy, which browsers and nodes do not inherit
	_ = handedOver.Close()
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	if o.page {
		if caller.Check(listener) == nil { // elsewhere, as on macOS, the token has to do
			listener = ownListener{listener}
		}
		mux.Handle("/", openPage(o, listener.Addr()))
	}
	return serve(listener, mux)
}

func printMetrics(registry *prometheus.Registry) error {
	families, err := registry.Gather()
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(os.Stdout, family); err != nil {
			return err
		}
	}
	return err
}

// serve answers requests until a signal comes. That also ends what is still being answered, like a run in
// real processes.
func serve(listener net.Listener, handler http.Handler) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	server := http.Server{Handler: handler, BaseContext: func(net.Listener) context.Context { return ctx }}
	ended := make(chan error, 1)
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the process at once
		ended <- server.Shutdown(context.Background())
	})
	if err := server.Serve(listener); ctx.Err() == nil {
		return err
	}
	return <-ended
}

// openPage returns the handler of the page, prints its address, and opens it in the browser.
func openPage(o *options, addr net.Addr) http.Handler {
	token := rand.Text()
	address := strings.TrimSuffix(fmt.Sprintf("http://%s/?token=%s&%s", addr, token, o.settings), "&")
	if o.json {
		fmt.Printf("{\"url\":%q}\n", address)
	} else {
		fmt.Println("The page is at", address)
	}
	if o.browser {
		go func() {
			if err := openBrowser(address); err != nil {
				fmt.Fprintf(os.Stderr, "no browser opens (%v): open the address yourself\n", err)
			}
		}()
	}
	return web.NewHandler(web.Options{StateDir: o.dir, Network: o.network, Trace: o.trace, Token: token})
}

// openBrowser opens an address in the browser. It may return only when the browser ends.
func openBrowser(address string) error {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	} else if os.Getenv("DISPLAY")+os.Getenv("WAYLAND_DISPLAY")+os.Getenv("BROWSER") == "" {
		return errors.New("there is no display")
	}
	cmd := exec.Command(opener, address)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // else Ctrl-C would end the browser, too
	return cmd.Run()
}
