package web

import (
	"crypto/subtle"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
)

// guard lets only those in who have the token: from the printed address, from its cookie, or as a bearer, as
// programs send it. Other pages in the same browser have neither, nor can they pretend to be this machine.
// Who serves the page must keep other users of the machine out.
func guard(token string, next http.Handler) http.Handler {
	guarded := func(w http.ResponseWriter, r *http.Request) {
		host := url.URL{Host: r.Host}
		if addr, _ := netip.ParseAddr(host.Hostname()); host.Hostname() != "localhost" && !addr.IsLoopback() {
			// A foreign name that means 127.0.0.1 would make this page one of that site.
			http.Error(w, "the web UI is only available at localhost or a loopback address", http.StatusForbidden)
			return
		}
		header := w.Header()
		header.Set("Content-Security-Policy", // the styles are for a page that is being saved
			"default-src 'self'; style-src 'self' 'unsafe-inline'; frame-ancestors 'none'")
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Referrer-Policy", "no-referrer")
		header.Set("Cache-Control", "no-store")
		valid := func(text string) bool { return subtle.ConstantTimeCompare([]byte(text), []byte(token)) == 1 }
		cookie := "gossip-" + host.Port() // browsers send cookies to all ports of a machine
		query := r.URL.Query()
		if valid(query.Get("token")) {
			http.SetCookie(w, &http.Cookie{Name: cookie, Value: token, Path: "/", HttpOnly: true,
				SameSite: http.SameSiteLaxMode})
			query.Del("token")
			http.Redirect(w, r, "/?"+query.Encode(), http.StatusSeeOther)
			return
		}
		own, err := r.Cookie(cookie)
		bearer := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !valid(bearer) && (err != nil || !valid(own.Value)) {
			http.Error(w, "missing or invalid token: open the URL that gossip ui printed", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	}
	return http.NewCrossOriginProtection().Handler(http.HandlerFunc(guarded))
}
