package model

import "time"

// Dashboard is a CloudWatch dashboard. It is global: all regions show the same dashboards.
type Dashboard struct {
	ID      string // store.Key of account and name
	Account string
	Name    string
	Body    string // JSON, as the user gave it
	Written time.Time
	Tags    Tags `since:"9"`
}
