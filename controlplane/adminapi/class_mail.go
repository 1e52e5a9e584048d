package adminapi

import (
	"cmp"
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// mailsPerDay limits a class, because a teacher could otherwise have the operator's mail server blocked as a source of spam.
	mailsPerDay = 3 * roster.MaxStudents
	// mailFailures in a row mean that the mail server is down, so the remaining links are not tried.
	mailFailures = 8
)

// prepareLinks checks a request's options before any link is replaced, and fills in the console's address.
func (a *API) prepareLinks(o *LinkOptions) error {
	console, reachable := a.Access.Endpoint, false
	if a.ConsoleURL != nil {
		console, reachable = a.ConsoleURL()
	}
	switch {
	case !o.Mail:
		o.Console = cmp.Or(o.Console, console)
	case a.SendMail == nil:
		return apierr.New("IncorrectState", "no mail server is set; the operator must start Mica with --smtp and --smtp-from")
	case !reachable:
		return apierr.New("IncorrectState", "students cannot reach the console at %s; the operator must set listen or public-url", console)
	default:
		o.Console = console // the cloud's mail must not lead to a site of the caller's choice
	}
	_, err := o.life()
	return err
}

// mailLinks sends each link to its student, and records the outcome in the link. It continues if the caller leaves, because
// the earlier links no longer work.
func (a *API) mailLinks(ctx context.Context, class string, links []SignInLink) {
	limiter, _ := a.mailed.LoadOrStore(class, rate.NewLimiter(rate.Every(24*time.Hour/mailsPerDay), mailsPerDay))
	var failures atomic.Int32
	var senders errgroup.Group
	senders.SetLimit(4)
	for n := range links {
		senders.Go(func() error {
			switch l := &links[n]; {
			case l.Email == "":
				l.MailError = "the roster has no address"
			case failures.Load() >= mailFailures:
				l.MailError = "it was not tried, because the mails before it have failed"
			case !limiter.(*rate.Limiter).Allow():
				l.MailError = fmt.Sprintf("the class has sent its %d mails a day", mailsPerDay)
			default:
				if err := a.SendMail(context.WithoutCancel(ctx), l.Email, "Your cloud account for "+class, invitationText(class, l)); err != nil {
					l.MailError = err.Error()
					failures.Add(1)
				} else {
					l.Mailed = true
					failures.Store(0)
				}
			}
			return nil
		})
	}
	_ = senders.Wait() // each link has its own error
}

func invitationText(class string, l *SignInLink) string {
	return fmt.Sprintf(`You have an account in the cloud of the class %s. Open this link to choose a password:

%s

The link works once, until %s. Do not pass it on.

Afterwards, sign in with the account %s and the user root.
`, class, l.URL, l.Expires.UTC().Format("2 January 2006, 15:04 MST"), l.AccountName)
}
