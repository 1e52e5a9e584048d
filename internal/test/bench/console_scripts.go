package main

import (
	"context"
	"fmt"
	"os/exec"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/harness"
)

// watchScripts adds up the transferred size of all scripts, and notes when the last one arrived.
const watchScripts = `window.scriptBytes = 0;
new PerformanceObserver((list) => {
	for (const entry of list.getEntries().filter((e) => e.name.endsWith(".js"))) {
		window.scriptBytes += entry.encodedBodySize;
		window.lastScript = performance.now();
	}
}).observe({ type: "resource", buffered: true })`

// allFirstPageScripts compares all scripts that a browser loads while it stays on the first page. They include the charts, and
// the parts of other pages that are loaded in advance.
func allFirstPageScripts(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if _, err := exec.LookPath("chromium"); err != nil {
		return 0, 0, fmt.Errorf("%w: Chromium is not installed", errLeftOut)
	}
	plain, err := harness.Released(ctx, plainConsole[:7])
	if err != nil {
		return 0, 0, fmt.Errorf("%w: %w", errLeftOut, err)
	}

	err = withSimulatedCloudOf(ctx, plain, func(c *cloud) (err error) {
		baseline, err = c.loadedScriptBytes(ctx, "h1")
		return err
	})
	if err != nil {
		return 0, 0, err
	}

	// The charts appear only when the hosts report their load.
	err = withSimulatedCloud(ctx, func(c *cloud) (err error) {
		ours, err = c.loadedScriptBytes(ctx, ".chart")
		return err
	}, "--sim-load")
	return ours, baseline, err
}

// loadedScriptBytes opens the first page of a cloud with a few instances. It waits until an element matches the selector and
// no script has arrived for five seconds.
func (c *cloud) loadedScriptBytes(ctx context.Context, selector string) (size float64, err error) {
	if _, err := newLauncher(ctx, c, 10); err != nil {
		return 0, err
	}

	settled := fmt.Sprintf(`document.querySelector(%q) && performance.now() - window.lastScript > 5000 && window.scriptBytes`, selector)
	err = c.withConsole(ctx, watchScripts, func(browser context.Context) error {
		return chromedp.Do(browser,
			chromedp.Navigate("http://"+c.address),
			browserkit.Poll(settled, &size, chromedp.WithPollingInterval(100*time.Millisecond), chromedp.WithPollingTimeout(3*time.Minute)))
	})
	if err != nil {
		return 0, fmt.Errorf("load the first page: %w", err)
	}
	return size, nil
}
