package console

import (
	"context"
	"encoding/xml"
	"net/http"
	"net/url"
	"time"

	"github.com/micacloud/mica/internal/net/internet"
)

// webhookLookup limits the DNS lookup of a webhook's host.
const webhookLookup = 3 * time.Second

// checkWebhook answers why this server would not connect to a subscription's webhook, or "" if it would try. It sends
// nothing to the webhook. The URL comes from the API, so the user needs permission to read the subscription.
func (c *Console) checkWebhook(w http.ResponseWriter, r *http.Request) {
	form := url.Values{"Action": {"GetSubscriptionAttributes"}, "Version": {"2010-03-31"}, "SubscriptionArn": {r.FormValue("subscription")}}
	got := &responseRecorder{header: http.Header{}, code: http.StatusOK}
	if err := c.ask(got, r, of(r).Temporary, r.PathValue("region"), "sns", "/", "application/x-www-form-urlencoded", []byte(form.Encode())); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if got.code != http.StatusOK {
		w.Header().Set("Content-Type", "text/xml")
		got.send(w, false)
		return
	}
	var subscription struct {
		Attributes []struct {
			Key   string `xml:"key"`
			Value string `xml:"value"`
		} `xml:"GetSubscriptionAttributesResult>Attributes>entry"`
	}
	if err := xml.Unmarshal(got.body.Bytes(), &subscription); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), webhookLookup)
	defer cancel()
	problem := ""
	for _, a := range subscription.Attributes {
		if u, err := url.Parse(a.Value); a.Key == "Endpoint" && err == nil && u.Host != "" {
			if err := (internet.Dialer{Allow: c.cfg.EventReach, Flag: "--event-reach"}).Check(ctx, u.Hostname()); err != nil {
				problem = err.Error()
			}
		}
	}
	answer(w, map[string]string{"problem": problem})
}
