package web

import (
	"crypto/subtle"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
)

// guard passes a request to next only if it has the token. The token can be in the URL that gossip ui prints, in the
// cookie that this URL sets, or in a bearer header, which is how programs send it. Other pages in the same browser do
// not have the token, and cannot pretend to be this machine. guard does not keep out the other users of the machine;
// the caller that serves the page must do that.
func guard(token string, next http.Handler) http.Handler {
	isToken := func(text string) bool { return subtle.ConstantTimeCompare([]byte(text), []byte(token)) == 1 }

	guarded := func(w http.ResponseWriter, r *http.Request) {
		// If another site's name resolves to 127.0.0.1 (DNS rebinding), the browser treats this page as part of that
		// site. So a request must address this machine as localhost, or by a loopback address.
		host := url.URL{Host: r.Host}
		if !isLoopback(host.Hostname()) {
			http.Error(w, "the web UI is only available at localhost or a loopback address", http.StatusForbidden)
			return
		}
		setSecurityHeaders(w.Header())

		// Browsers send a cookie to all ports of a machine. With the port in its name, each server has its own cookie.
		cookieName := "gossip-" + host.Port()
		query := r.URL.Query()
		if isToken(query.Get("token")) { // move the token from the URL to a cookie
			http.SetCookie(w, &http.Cookie{
				Name:     cookieName,
				Value:    token,
				Path:     "/",
				HttpOnly: true,
				SameSite: http.SameSiteLaxMode,
			})
			query.Del("token")
			http.Redirect(w, r, "/?"+query.Encode(), http.StatusSeeOther)
			return
		}

		cookie, err := r.Cookie(cookieName)
		hasValidCookie := err == nil && isToken(cookie.Value)
		bearer := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !isToken(bearer) && !hasValidCookie {
			http.Error(w, "missing or invalid token: open the URL that gossip ui printed", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	}
	return http.NewCrossOriginProtection().Handler(http.HandlerFunc(guarded))
}

// isLoopback reports whether a host name is localhost or a loopback address.
func isLoopback(hostname string) bool {
	addr, _ := netip.ParseAddr(hostname) // an invalid address is not a loopback address
	return hostname == "localhost" || addr.IsLoopback()
}

func setSecurityHeaders(header http.Header) {
	// Inline styles are allowed because the page needs them when it is being saved.
	header.Set("Content-Security-Policy",
		"default-src 'self'; style-src 'self' 'unsafe-inline'; frame-ancestors 'none'")
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Referrer-Policy", "no-referrer")
	header.Set("Cache-Control", "no-store")
}
