package operator

import "time"

// ListedInstance is an item of /v1/instances?details. An older server ignores the parameter, and fills only the InstanceView.
type ListedInstance struct {
	InstanceView
	Type, Zone  string
	AccountName string
	HostName    string `json:",omitempty"`
	IPv6        string `json:",omitempty"`
	Launched    time.Time
	Tags        map[string]string `json:",omitempty"`
}
