package model

// Topic is one of SNS: what is published to it goes to all its subscriptions.
type Topic struct {
	ID string // its ARN
	Owned
	Attributes map[string]string // those that a user has set
	Tags       Tags
}

// Subscription is where a topic's messages go.
type Subscription struct {
	ID string // its ARN
	Owned
	Topic    string // ARN
	Protocol string // http, https, email or email-json
	Endpoint string `sealed:"own"` // a URL, which may have a token in it, or an address
	// Token was mailed to the address, which gets no messages until it is confirmed.
	Token     string `sealed:"own"`
	Confirmed bool
	Raw       bool // a webhook gets the message alone
}
