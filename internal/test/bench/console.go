package main

import (
	"context"
	"fmt"
	"os/exec"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
)

// watchRows runs before the console's script. It notes the time of the first frame that has a row under the columns
// State, CPU, Memory and Host.
const watchRows = `new MutationObserver((_, observer) => {
	const titles = [...document.querySelectorAll(".rows th")].map((th) => th.textContent);
	if (document.querySelector(".rows tbody .name") === null || !["State", "CPU", "Memory", "Host"].every((t) => titles.includes(t))) return;
	observer.disconnect();
	requestAnimationFrame(() => (window.firstRows = performance.now()));
}).observe(document, { childList: true, subtree: true })`

// firstRows times the console's list of instances in Chromium, for a cloud of 10,000 instances and a cloud of 50.
func firstRows(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if _, err := exec.LookPath("chromium"); err != nil {
		return 0, 0, fmt.Errorf("%w: Chromium is not installed", errLeftOut)
	}
	withInstances := func(n int, fn func(load func() (time.Duration, error)) error) error {
		return withSimulatedCloud(ctx, func(c *cloud) error {
			if _, err := newLauncher(ctx, c, n); err != nil {
				return err
			}
			return c.withConsole(ctx, watchRows, func(browser context.Context) error {
				load := func() (time.Duration, error) { return c.loadList(browser, n) }
				if _, err := load(); err != nil { // this fills the browser's cache, whose misses would hide a difference
					return err
				}
				return fn(load)
			})
		}, "--sim-vcpus", "8192", "--sim-memory", "4096G")
	}

	err = withInstances(10_000, func(many func() (time.Duration, error)) error {
		return withInstances(50, func(few func() (time.Duration, error)) (err error) {
			ours, baseline, err = turns(15, many, few)
			return err
		})
	})
	return ours, baseline, err
}

// withConsole runs fn with a browser in which the operator has signed in. The script watch runs before each page's own.
func (c *cloud) withConsole(ctx context.Context, watch string, fn func(browser context.Context) error) error {
	browser, leave := browserkit.NewContext(ctx)
	defer leave()

	signIn := fmt.Sprintf(`fetch("/console/session", { method: "POST", headers: { "X-Mica-Console": "1" },
		body: JSON.stringify({ AccessKey: %q, Secret: %q }) }).then((r) => r.ok || Promise.reject(r.status))`, c.signer.AccessKey, c.signer.Secret)
	err := chromedp.Do(browser,
		chromedp.Navigate("http://"+c.address),
		browserkit.Execute(signIn, browserkit.AwaitPromise),
		browserkit.OnEachPage(watch))
	if err != nil {
		return fmt.Errorf("sign in to the console: %w", err)
	}
	return fn(browser)
}

// loadList returns the time from the start of the navigation to the first rows. It then waits for the whole list and
// leaves the page, so that the next measurement finds the machine idle.
func (c *cloud) loadList(browser context.Context, instances int) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(browser, 2*time.Minute)
	defer cancel()

	var milliseconds float64
	complete := fmt.Sprintf(`document.querySelector(".rows")?.ariaRowCount === "%d" && window.firstRows`, instances+1)
	err := chromedp.Do(ctx,
		chromedp.Navigate("http://"+c.address+"/instances"),
		browserkit.Poll(complete, &milliseconds, chromedp.WithPollingInterval(100*time.Millisecond), chromedp.WithPollingTimeout(0)),
		chromedp.Navigate("about:blank"), chromedp.Sleep(time.Second))
	if err != nil {
		return 0, fmt.Errorf("list %d instances in the console: %w", instances, err)
	}
	return time.Duration(milliseconds * float64(time.Millisecond)), nil
}
