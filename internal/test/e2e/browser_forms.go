package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// until runs a function in the page until it returns true. The arguments are passed as JSON.
func (b *Browser) until(what, function string, args ...any) {
	b.m.t.Helper()
	list, err := json.Marshal(append([]any{}, args...))
	if err != nil {
		b.m.t.Fatal(err)
	}
	poll := chromedp.Poll[chromedp.Void](fmt.Sprintf("(%s)(...%s)", function, list), chromedp.WithPollingInterval(50*time.Millisecond), chromedp.WithPollingTimeout(0))
	b.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		if _, err := poll(ctx, target); err != nil {
			return fmt.Errorf("wait for %s: %w", what, err)
		}
		return nil
	}))
}

// open goes to a page through the main navigation. It first opens the page's group, or the page More.
func (b *Browser) open(page string) {
	b.m.t.Helper()
	b.until("the page "+page, `(page) => {
		const links = [...document.querySelectorAll("nav[aria-label=Main] li a, .directory a")];
		const link = links.findLast((a) => a.textContent === page);
		const hidden = link?.closest("ul[hidden]");
		(hidden?.previousElementSibling ?? link ?? links.find((a) => a.pathname === "/more"))?.click();
		return link !== undefined && !hidden;
	}`, page)
}

// pressFirst is a function for the page. It clicks the first visible element of a list. If there is none, it clicks the first
// element that is in a menu, after it has opened that menu.
const pressFirst = `((all) => {
	const opener = (e) => e.closest("[popover]")?.previousElementSibling;
	const e = all.find((e) => e.checkVisibility()) ?? all.find((e) => opener(e)?.checkVisibility());
	if (e !== undefined && !e.checkVisibility()) opener(e).click();
	e?.click();
	return e !== undefined;
})`

// ClickInRow clicks a button or link in the first table row or list item that contains a text. It may be in the row's menu.
func (b *Browser) ClickInRow(row, button string) {
	b.m.t.Helper()
	b.until(fmt.Sprintf("%q in the row %q", button, row), `(row, button) => `+pressFirst+`(
		[...document.querySelectorAll("#page :is(tr, li) :is(button, a)")].filter((e) =>
			!e.disabled && e.textContent.trim() === button && e.closest("tr, li").innerText.includes(row)))`, row, button)
}

// Set enters a value in the field with a label, in the open dialog if there is one. A select takes the first option
// whose text contains the value. A check box takes "on" or "off". A file field takes a path.
func (b *Browser) Set(label, value string) {
	b.m.t.Helper()
	b.until(fmt.Sprintf("the field %q to take %q", label, value), `(label, value) => {
		document.querySelector("[data-upload]")?.removeAttribute("data-upload");
		const within = document.querySelector("dialog[open]") ?? document;
		const labels = [...within.querySelectorAll("label")], text = (l) => l.textContent.trim();
		const e = (labels.find((l) => text(l) === label) ?? labels.find((l) => text(l).startsWith(label)))?.control;
		if (!e || e.disabled) return false;
		if (e.type === "file") {
			e.dataset.upload = "";
		} else if (e.type === "checkbox" || e.type === "radio") {
			if (e.checked !== (value === "on")) e.click();
		} else {
			const option = e.options && [...e.options].find((o) => o.text.includes(value));
			if (e.options && !option) return false;
			e.value = option ? option.value : value;
			for (const event of ["input", "change"]) e.dispatchEvent(new Event(event, {bubbles: true}));
		}
		return true;
	}`, label, value)
	var upload bool
	b.Do(browserkit.Evaluate(`document.querySelector("[data-upload]") !== null`, &upload))
	if upload {
		b.Do(chromedp.SetUploadFiles(chromedp.CSS("[data-upload]"), []string{value}))
	}
}

// send fills the open dialog from pairs of label and value, submits it, and waits until its work has ended. It returns
// the error that the dialog shows, if any.
func (b *Browser) send(pairs []string) (refusal string) {
	b.m.t.Helper()
	b.until("a dialog with a form", `() => document.querySelector("dialog[open] form") !== null`)
	for n := 0; n < len(pairs); n += 2 {
		b.Set(pairs[n], pairs[n+1])
	}
	b.until("the dialog's fields to be valid", `() => document.querySelector("dialog[open] form").checkValidity()`)
	b.until("the dialog's preview", `() => document.querySelector("dialog[open] :is(.outcome .main:enabled, .preview > .error)") !== null`)
	b.Do(browserkit.Evaluate(`document.querySelector("dialog[open] .preview > .error")?.innerText ?? ""`, &refusal))
	if refusal != "" {
		return refusal
	}

	var title string
	b.Do(browserkit.Evaluate(`document.querySelector("dialog[open]").ariaLabel`, &title))
	b.Inspect("dialog " + title)
	b.Do(browserkit.Execute(`window.sent = document.querySelector("dialog[open] form"); sent.querySelector(".main").click(); 0`))
	testkit.Wait(b.m.t, 5*time.Minute, "the dialog "+title+" to finish", func() bool {
		b.Do(browserkit.Evaluate(`!sent.isConnected ? "done" : sent.querySelector(".main").disabled ? "" : sent.querySelector(".outcome > .error")?.innerText ?? ""`, &refusal))
		return refusal != ""
	})
	if refusal == "done" {
		return ""
	}
	return refusal
}

// Submit fills the open dialog from pairs of label and value (see Set), submits it, and waits until it has succeeded.
func (b *Browser) Submit(pairs ...string) {
	b.m.t.Helper()
	if refusal := b.send(pairs); refusal != "" {
		b.m.t.Fatalf("the dialog failed: %s", refusal)
	}
}

// Refused is Submit for a dialog that must fail with an error that contains a text. It then cancels the dialog.
func (b *Browser) Refused(want string, pairs ...string) {
	b.m.t.Helper()
	if refusal := b.send(pairs); !strings.Contains(refusal, want) {
		b.m.t.Fatalf("the dialog's error is %q, want %q", refusal, want)
	}
	b.Click("Cancel")
}

// RefusedAndKept is Refused for a dialog that must stay open, and must still have the text of each field in pairs.
func (b *Browser) RefusedAndKept(want string, pairs ...string) {
	b.m.t.Helper()
	if refusal := b.send(pairs); !strings.Contains(refusal, want) {
		b.m.t.Fatalf("the dialog's error is %q, want %q", refusal, want)
	}

	for n := 0; n < len(pairs); n += 2 {
		b.until(fmt.Sprintf("the field %q to keep %q", pairs[n], pairs[n+1]), `(label, text) =>
			[...document.querySelectorAll("dialog[open] label")].some((l) => l.textContent.trim().startsWith(label) && l.control.value === text)`,
			pairs[n], pairs[n+1])
	}
}

// AxeFile is the accessibility checker, which make check installs.
const AxeFile = "../../../controlplane/console/web/node_modules/axe-core/axe.min.js"

var notInFileName = regexp.MustCompile(`[^a-z0-9]+`)

// Inspect checks the accessibility and the phone width of what the browser shows now, once for each name. If
// MICA_SHOTS is a directory, it also saves screenshots there in light, dark and phone width.
func (b *Browser) Inspect(name string) {
	b.m.t.Helper()
	if b.inspected[name] {
		return
	}
	b.inspected[name] = true
	axe, err := os.ReadFile(AxeFile)
	if err != nil {
		testkit.Skip(b.m.t, "needs axe-core, which make check installs")
	}
	b.accessible(string(axe), name)
	b.saveShots(name)
}

// saveShots saves what the browser shows in light, dark and phone width, if MICA_SHOTS names a directory.
func (b *Browser) saveShots(name string) {
	b.m.t.Helper()
	if dir := os.Getenv("MICA_SHOTS"); dir != "" {
		file := filepath.Join(dir, strings.Trim(notInFileName.ReplaceAllString(strings.ToLower(name), "-"), "-"))
		b.Shot(file+".dark.png", 1280, 900, true)
		b.Shot(file+".phone.png", 390, 844, false)
		b.Shot(file+".light.png", 1280, 900, false)
		b.Do(browserkit.ResetScreen())
	}
}
