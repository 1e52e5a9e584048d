package console

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/net/internet"
)

// webhookLookup limits the DNS lookup of a webhook's host.
const webhookLookup = 3 * time.Second

// checkWebhook answers why this server would not connect to a subscription's webhook, or "" if it would try. It sends
// nothing to the webhook. The URL comes from the API, so the user needs permission to read the subscription.
func (c *Console) checkWebhook(w http.ResponseWriter, r *http.Request) {
	request := &sns.GetSubscriptionAttributesInput{SubscriptionArn: new(r.FormValue("subscription"))}
	subscription, err := client.Do(r.Context(), c.asUser(r, r.PathValue("region")), request)
	if err != nil {
		refuse(w, err)
		return
	}

	ctx, cancel := context.WithTimeout(r.Context(), webhookLookup)
	defer cancel()
	problem := ""
	if u, err := url.Parse(subscription.Attributes["Endpoint"]); err == nil && u.Host != "" {
		dialer := internet.Dialer{Allow: c.cfg.EventReach, Flag: "--event-reach"}
		if err := dialer.Check(ctx, u.Hostname()); err != nil {
			problem = err.Error()
		}
	}
	answer(w, map[string]string{"problem": problem})
}
