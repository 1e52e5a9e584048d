package e2e

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Browser is a page of Debian's Chromium that looks at this cloud's web console.
type Browser struct {
	m       *Mica
	ctx     context.Context
	Trouble []string // errors from the page's scripts and its content security policy

	inspected map[string]bool
	url       string        // of the first page, without the last slash
	patience  time.Duration // for each call of Do
}

// BrowserAtURL opens a page that is not a test's own Mica, such as that of a slow emulated machine.
func BrowserAtURL(t testing.TB, url string, patience time.Duration) *Browser {
	t.Helper()
	return (&Mica{t: t}).openBrowser(url, patience)
}

// BrowserAt opens the console of a cloud that the caller has started, such as a lab. address is its HTTP address.
func BrowserAt(t testing.TB, address string, keys Keys) *Browser {
	t.Helper()
	return (&Mica{t: t, HTTP: address, Keys: keys}).Browser()
}

// Browser opens the console. The browser ends with the test.
func (m *Mica) Browser() *Browser {
	m.t.Helper()
	return m.openBrowser("", time.Minute)
}

// openBrowser takes an empty url for this Mica's own address.
func (m *Mica) openBrowser(url string, patience time.Duration) *Browser {
	m.t.Helper()
	testkit.NeedProgram(m.t, "chromium")
	ctx, end := browserkit.NewContext(context.Background())
	m.t.Cleanup(end)
	if err := chromedp.Do(ctx); err != nil { // the browser lives as long as the context of this first call
		m.t.Fatal(err)
	}

	b := &Browser{m: m, ctx: ctx, inspected: map[string]bool{}, url: url, patience: patience}
	if err := chromedp.Listen(ctx, b.recordTrouble); err != nil {
		m.t.Fatal(err)
	}
	b.Do(chromedp.Navigate(b.At("/")))
	return b
}

// recordTrouble keeps the events that report an error in the page.
func (b *Browser) recordTrouble(event any) {
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		failure := chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}
		b.Trouble = append(b.Trouble, failure.Error())
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError {
			for _, a := range e.Args {
				b.Trouble = append(b.Trouble, string(a.Value)+a.Description)
			}
		}
	}
}

// At is the address of a page.
func (b *Browser) At(path string) string { return cmp.Or(b.url, "http://"+b.m.HTTP) + path }

// Do carries out actions, each of which waits for what it needs.
func (b *Browser) Do(actions ...browserkit.Step) {
	b.m.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, b.patience)
	defer cancel()
	err := chromedp.Do(ctx, actions...)
	// Another test created an interface, which aborted the page load.
	for err != nil && strings.Contains(err.Error(), "ERR_NETWORK_CHANGED") {
		err = chromedp.Do(ctx, actions...)
	}
	if err != nil {
		b.m.t.Fatalf("the browser: %v\non the page:\n%s\n%s", err, b.text(), strings.Join(b.Trouble, "\n"))
	}
}

func (b *Browser) text() (out string) {
	ctx, cancel := context.WithTimeout(b.ctx, 10*time.Second)
	defer cancel()
	_ = chromedp.Do(ctx, browserkit.Evaluate("document.body.innerText", &out)) // only used in another error's message
	return out
}

// Sees waits until the page shows a text.
func (b *Browser) Sees(text string) {
	b.m.t.Helper()
	b.Do(chromedp.Poll[chromedp.Void](fmt.Sprintf("document.body.innerText.includes(%q)", text), chromedp.WithPollingInterval(50*time.Millisecond), chromedp.WithPollingTimeout(0)))
}

// AwaitsAcrossPages is Sees for a page without scripts, which loads itself again while it waits. An error on the page ends the test.
func (b *Browser) AwaitsAcrossPages(text string) {
	b.m.t.Helper()
	testkit.Wait(b.m.t, b.patience, "the page to show "+text, func() bool {
		time.Sleep(200 * time.Millisecond)
		page := b.text()
		if !strings.Contains(page, text) && strings.Contains(page, "has failed:") {
			b.m.t.Fatalf("the page does not show %q:\n%s", text, page)
		}
		return strings.Contains(page, text)
	})
}

// Click clicks a button or link by its text, even if the page moves it meanwhile.
func (b *Browser) Click(text string) {
	b.m.t.Helper()
	b.click(fmt.Sprintf(`(//button|//a|//summary)[not(@disabled)][normalize-space()=%q]`, text))
}

// Launch submits the launch form. Its button moves when the dry run's answer arrives, so a click at its position could miss.
func (b *Browser) Launch() {
	b.m.t.Helper()
	b.click(`//*[contains(@class, "plan")]//button[contains(@class, "main")][not(@disabled)]`)
}

// click waits for an element with the XPath what that is visible or in a menu, and clicks it.
func (b *Browser) click(what string) {
	b.m.t.Helper()
	b.Do(chromedp.Poll[chromedp.Void](fmt.Sprintf(`(() => {
		const all = document.evaluate(%q, document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE);
		return `+pressFirst+`(Array.from({ length: all.snapshotLength }, (_, n) => all.snapshotItem(n)));
	})()`, what), chromedp.WithPollingInterval(50*time.Millisecond), chromedp.WithPollingTimeout(0)))
}

// Fill types into the field with a label.
func (b *Browser) Fill(label, text string) {
	b.m.t.Helper()
	at := fmt.Sprintf(`//*[@id=//label[normalize-space()=%q]/@for]`, label)
	b.Do(chromedp.SendKeys(at, text, chromedp.NodeVisible))
}

// SignIn signs in by the keys of this Mica.
func (b *Browser) SignIn() {
	b.m.t.Helper()
	b.Click("Access key")
	b.Fill("Access key", b.m.Keys.Access)
	b.Fill("Secret key", b.m.Keys.Secret)
	b.Click("Sign in")
	b.Do(chromedp.WaitVisible("#page"))
}

// FollowLink signs in with the link that `mica console-login` has printed. Such a session has machine access.
func (b *Browser) FollowLink(link string) {
	b.m.t.Helper()
	_, code, _ := strings.Cut(strings.TrimSpace(link), "/#code=")
	b.Do(chromedp.Navigate("about:blank"), chromedp.Navigate(b.At("/#code="+code)), chromedp.WaitVisible("#page"))
}

// SignOut ends the session.
func (b *Browser) SignOut() {
	b.m.t.Helper()
	b.Click("Sign out")
	b.Sees("Password")
}

// accessible fails for what axe finds in either theme, and if the page is wider than a phone. path names the page in errors.
func (b *Browser) accessible(axe, path string) {
	b.m.t.Helper()
	for theme, rules := range map[string]string{"light": "{}", "dark": `{runOnly: ["color-contrast"]}`} { // all else is the same in both
		var found []string
		b.Do(
			browserkit.Theme(theme),
			browserkit.Execute("if (!window.axe) {"+axe+"\n}; 0"),
			browserkit.Evaluate(`axe.run(`+rules+`).then(r => r.passes.length === 0 ? ["axe looked at nothing"] : r.violations.map(v => v.id + ": " + v.nodes.map(n => n.target.join(" ") + " " + (n.any[0]?.message ?? "")).slice(0, 3).join("; ")))`, &found, browserkit.AwaitPromise),
		)
		for _, f := range found {
			b.m.t.Errorf("%s, %s: %s", path, theme, f)
		}
	}
	var wide string
	b.Do(browserkit.Screen(390, 844, 1, true), chromedp.Sleep(100*time.Millisecond), browserkit.Evaluate(`document.documentElement.scrollWidth <= 390 &&
		[...document.querySelectorAll("dialog[open]")].every(d => d.scrollWidth <= d.clientWidth) ? "" : "elements: " +
		[...document.querySelectorAll("*")].filter(e => e.getBoundingClientRect().right > 391).slice(0, 5).map(e => e.tagName + "." + e.className).join(" ")`, &wide), browserkit.ResetScreen())
	if wide != "" {
		b.m.t.Errorf("%s is wider than a phone: %s", path, wide)
	}
}

// Tab moves the keyboard focus until it reaches the element with this name.
func (b *Browser) Tab(name string) {
	b.m.t.Helper()
	for range 150 {
		var at string
		b.Do(chromedp.KeyEvent(kb.Tab), browserkit.Evaluate(`(e => (e.labels?.[0] ?? e).innerText?.trim() || e.getAttribute("aria-label") || "")(document.activeElement)`, &at))
		if at == name || strings.HasPrefix(at, name+"\n") {
			return
		}
	}
	b.m.t.Fatalf("the keyboard does not get to %q on the page:\n%s", name, b.text())
}

// Keys types text.
func (b *Browser) Keys(text string) {
	b.m.t.Helper()
	b.Do(chromedp.KeyEvent(text))
}

// Saves returns the directory in which the browser saves downloads.
func (b *Browser) Saves() string {
	b.m.t.Helper()
	dir := b.m.t.TempDir()
	b.Do(browserkit.SaveDownloads(dir))
	return dir
}

// Shot takes a picture of the whole page.
func (b *Browser) Shot(file string, width, height int, dark bool) {
	b.m.t.Helper()
	theme := "light"
	if dark {
		theme = "dark"
	}
	var png []byte
	b.Do(
		browserkit.Screen(int64(width), int64(height), 1, width < 500),
		browserkit.Theme(theme),
		chromedp.Sleep(300*time.Millisecond), browserkit.Into(&png, chromedp.CaptureScreenshot()),
	)
	if err := os.WriteFile(file, png, 0o644); err != nil {
		b.m.t.Fatal(err)
	}
}
