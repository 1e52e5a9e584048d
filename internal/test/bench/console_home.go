package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
)

// watchHome notes the time of the first frame that has the tiles, the hosts and the number of problems.
const watchHome = `new MutationObserver((_, observer) => {
	if (document.querySelector(".host-card") === null || !/problem/.test(document.querySelector("h1").textContent)) return;
	observer.disconnect();
	requestAnimationFrame(() => (window.firstPage = performance.now()));
}).observe(document, { childList: true, subtree: true, characterData: true })`

// firstPage times the operator's first page in Chromium, for a large cloud and a small cloud.
func firstPage(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if _, err := exec.LookPath("chromium"); err != nil {
		return 0, 0, fmt.Errorf("%w: Chromium is not installed", errLeftOut)
	}
	withCloud := func(instances, hosts int, fn func(load func() (time.Duration, error)) error) error {
		return withSimulatedCloud(ctx, func(c *cloud) error {
			if err := c.awaitHosts(ctx, hosts); err != nil {
				return err
			}
			if _, err := newLauncher(ctx, c, instances); err != nil {
				return err
			}
			return c.withConsole(ctx, watchHome, func(browser context.Context) error {
				load := func() (time.Duration, error) { return c.loadHome(browser, instances) }
				if _, err := load(); err != nil { // this fills the browser's cache, whose misses would hide a difference
					return err
				}
				return fn(load)
			})
		}, "--sim-hosts", strconv.Itoa(hosts))
	}

	err = withCloud(10_000, 200, func(large func() (time.Duration, error)) error {
		return withCloud(50, 4, func(small func() (time.Duration, error)) (err error) {
			ours, baseline, err = turns(15, large, small)
			return err
		})
	})
	return ours, baseline, err
}

// awaitHosts waits until a number of hosts is up. Simulated hosts register only after the server is ready.
func (c *cloud) awaitHosts(ctx context.Context, hosts int) error {
	for range 120 {
		list, err := c.mica(ctx, "host", "list")
		if err != nil {
			return err
		}
		if strings.Count(list, "\tup\t") == hosts {
			return nil
		}
		time.Sleep(time.Second)
	}
	return fmt.Errorf("fewer than %d hosts are up", hosts)
}

// loadHome returns the time from the start of the navigation to the first page. It then waits for the list of the account's
// instances and leaves the page, so that the next measurement finds the machine idle.
func (c *cloud) loadHome(browser context.Context, instances int) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(browser, 2*time.Minute)
	defer cancel()

	var milliseconds float64
	const complete = `document.body.innerText.includes("Recent events") && window.firstPage`
	err := chromedp.Do(ctx,
		chromedp.Navigate("http://"+c.address),
		browserkit.Poll(complete, &milliseconds, chromedp.WithPollingInterval(100*time.Millisecond), chromedp.WithPollingTimeout(0)),
		chromedp.Navigate("about:blank"), chromedp.Sleep(time.Second))
	if err != nil {
		return 0, fmt.Errorf("open the first page of a cloud with %d instances: %w", instances, err)
	}
	return time.Duration(milliseconds * float64(time.Millisecond)), nil
}

// plainConsole is a release whose console has no icons, tiles or chart library.
const plainConsole = "a8b884d0"

var scriptName = regexp.MustCompile(`/console/([\w-]+\.js)`)

// firstPageScripts compares the scripts that a browser must load before it shows the first page.
func firstPageScripts(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if baseline, err = scriptBytes(ctx, plainConsole); err != nil {
		return 0, 0, fmt.Errorf("%w: %w", errLeftOut, err)
	}
	ours, err = scriptBytes(ctx, "HEAD")
	return ours, baseline, err
}

// scriptBytes returns the compressed size of the scripts that the console's document names in a commit.
func scriptBytes(ctx context.Context, commit string) (float64, error) {
	read := func(name string) ([]byte, error) {
		text, err := exec.CommandContext(ctx, "git", "show", commit+":controlplane/console/dist/"+name).Output()
		if err != nil {
			return nil, fmt.Errorf("read %s of the commit %s: %w", name, commit, err)
		}
		return text, nil
	}
	document, err := read("index.html")
	if err != nil {
		return 0, err
	}

	var packed bytes.Buffer
	for _, name := range scriptName.FindAllSubmatch(document, -1) {
		script, err := read(string(name[1]))
		if err != nil {
			return 0, err
		}
		z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // as the server does; the level is valid
		_, _ = z.Write(script)                                     // a buffer takes everything
		_ = z.Close()
	}
	return float64(packed.Len()), nil
}
