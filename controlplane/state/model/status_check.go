package model

// StatusCheck is the result of a host's probes of a running guest.
type StatusCheck struct{}
