package model

// Topic is an SNS topic. A message that is published to it goes to all of its subscriptions.
type Topic struct {
	ID string // its ARN
	Owned
	Attributes map[string]string // the attributes that a user has set
	Tags       Tags
}

// Subscription is a destination for a topic's messages.
type Subscription struct {
	ID string // its ARN
	Owned
	Topic    string // ARN
	Protocol string // http, https, email, email-json or sqs
	Endpoint string `sealed:"own"` // a URL, which may contain a token, an email address, or a queue's ARN
	// Token is the confirmation token that was mailed to the address. The address gets no messages until it is
	// confirmed.
	Token     string `sealed:"own"`
	Confirmed bool
	Raw       bool // RawMessageDelivery: a webhook or a queue gets only the message
}
