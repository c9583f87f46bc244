// Package webui has the flags of the commands that open the web UI. It serves the UI, and starts the browser.
package webui
