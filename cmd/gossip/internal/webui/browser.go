package webui

import (
	"errors"
	"os/exec"
	"runtime"
	"syscall"

	"gossip/internal/real/proc"
)

// openBrowser opens a URL in the browser. It may block until the browser exits.
func openBrowser(url string, getenv func(string) string) error {
	proc.WithholdInheritedFiles() // the browser may outlive this command

	err := errors.New("there is no display") // the result if there is no opener to try
	for _, opener := range browserOpeners(runtime.GOOS, getenv) {
		cmd := exec.Command(opener[0], append(opener[1:], url)...)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // else Ctrl-C would end the browser, too
		if err = cmd.Run(); err == nil {
			break
		}
	}
	return err
}

// browserOpeners lists the commands that may open a URL on this system, the best first.
func browserOpeners(system string, getenv func(string) string) (openers [][]string) {
	if system == "darwin" {
		return [][]string{{"open"}}
	}

	hasChosenBrowser := getenv("BROWSER") != ""
	isWSL := getenv("WSL_DISTRO_NAME") != "" || getenv("WSL_INTEROP") != ""
	hasDisplay := getenv("DISPLAY") != "" || getenv("WAYLAND_DISPLAY") != ""

	desktop := []string{"xdg-open"}
	if hasChosenBrowser { // try xdg-open first, because it reads BROWSER
		openers = append(openers, desktop)
	}
	if isWSL { // WSL sets DISPLAY too, but the browser is a Windows program
		openers = append(openers, []string{"wslview"}, []string{"rundll32.exe", "url.dll,FileProtocolHandler"})
	}
	if hasDisplay && !hasChosenBrowser {
		openers = append(openers, desktop)
	}
	return openers
}
