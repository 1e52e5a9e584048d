// Package browserkit starts Chromium, and has the steps that the browser tests and the benchmarks share.
package browserkit

import (
	"context"
	"os"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// Step is an action without a result, as chromedp.Do takes it.
type Step = chromedp.Action[chromedp.Void]

// NewContext returns the context of a new Chromium, and a function that ends it. The first step starts the browser, which then
// lives as long as that step's context.
func NewContext(parent context.Context) (context.Context, func()) {
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath("chromium"),
		chromedp.WindowSize(1440, 900),
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("ignore-certificate-errors", true)) // test servers use their own certificates
	if os.Geteuid() == 0 { // Chromium does not start as root otherwise
		options = append(options, chromedp.NoSandbox)
	}
	allocator, end := chromedp.NewExecAllocator(parent, options...)

	// The library reports each event that it does not know as an error.
	ctx, leave := chromedp.NewContext(allocator, chromedp.WithErrorf(func(string, ...any) {}))
	return ctx, func() {
		leave()
		end()
	}
}

// Into runs an action and stores its result.
func Into[T any](result *T, action chromedp.Action[T]) Step {
	return chromedp.Func(func(ctx context.Context, target *chromedp.Target) (err error) {
		*result, err = action(ctx, target)
		return err
	})
}

// Execute runs a script in the page.
func Execute(script string, options ...chromedp.EvaluateOption) Step {
	return chromedp.Evaluate[chromedp.Void](script, options...)
}

// Evaluate runs a script in the page and stores its value.
func Evaluate[T any](script string, result *T, options ...chromedp.EvaluateOption) Step {
	return Into(result, chromedp.Evaluate[T](script, options...))
}

// AwaitPromise is an option of Execute and Evaluate, which waits for the promise that the script returns.
func AwaitPromise(params *runtime.EvaluateParams) { params.AwaitPromise = new(true) }

// Poll waits until a script's value is truthy, and stores that value.
func Poll[T any](script string, result *T, options ...chromedp.PollOption) Step {
	return Into(result, chromedp.Poll[T](script, options...))
}

// OnEachPage runs a script in each page that loads from now on, before the page's own scripts.
func OnEachPage(script string) Step {
	return call(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

// Screen sets the size of the screen in CSS pixels.
func Screen(width, height int64, scale float64, mobile bool) Step {
	params := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: scale, Mobile: mobile}
	return call(emulation.SetDeviceMetricsOverride, params)
}

// ResetScreen undoes Screen.
func ResetScreen() Step { return call(emulation.ClearDeviceMetricsOverride, cdp.Empty{}) }

// Theme selects "light" or "dark". It also turns animations off, so that the colours change at once.
func Theme(name string) Step {
	features := []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: name},
		{Name: "prefers-reduced-motion", Value: "reduce"},
	}
	return call(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
}

// TimeZone sets the browser's time zone, such as Europe/Berlin.
func TimeZone(name string) Step {
	return call(emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: name})
}

// SaveDownloads saves downloads in dir without asking.
func SaveDownloads(dir string) Step {
	params := browser.SetDownloadBehaviorParams{Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir}
	return call(browser.SetDownloadBehavior, params)
}

func call[P, R any](command cdp.Command[P, R], params P) Step {
	return chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, command, params)
		return err
	})
}
