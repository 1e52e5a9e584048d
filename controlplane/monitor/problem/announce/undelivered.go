package announce

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var undelivered = problem.Define(problem.Kind{
	Name: "alerts-undelivered", Severity: problem.Warning,
	Title: "Alerts do not reach {name}", Page: "/problems",
	Many:   "targets do not get alerts",
	Remedy: problem.Remedy{Label: "Show targets", Command: "mica problem notify list"},
})

// Undelivered returns the source that reports the targets whose announcements fail. lastError is eventbus.DB.LastError.
func Undelivered(lastError func(delivery string) string) problem.Source {
	return func(v store.View, _ problem.Scope) (out []problem.Problem) {
		oldest := map[string]*model.Delivery{}
		for _, d := range eventbus.Announcements(v) {
			known := oldest[d.Target]
			if eventbus.IsStuck(d) && (known == nil || d.Made.Before(known.Made)) {
				oldest[d.Target] = d
			}
		}

		for target, d := range oldest {
			// A new leader learns the error at its own first try.
			reason := cmp.Or(lastError(d.ID), "the target refuses them or does not answer")
			cause := "Mica keeps trying until the target works or is deleted. The last error: " + reason

			// The other targets get this problem too, so it must not reveal a token in the URL.
			digest := sha256.Sum256([]byte(target))
			out = append(out, undelivered.OfMachine(hex.EncodeToString(digest[:6]), nameOf(target), cause).From(d.Made))
		}
		return out
	}
}

// nameOf returns a target's mail address, or the host of its URL.
func nameOf(target string) string {
	if address, isMail := strings.CutPrefix(target, model.MailTarget); isMail {
		return address
	}
	if u, err := url.Parse(target); err == nil && u.Host != "" {
		return u.Host
	}
	return "a webhook"
}
