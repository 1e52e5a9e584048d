package cli

import (
	"cmp"
	"fmt"
	"os"
)

// OtherAPI returns a client of a second cloud. It uses only the profile, because the flags and the environment choose the
// command's first cloud. An empty region means the profile's.
func OtherAPI(profile, region string) (*API, error) {
	home, _ := os.UserHomeDir() // without a home directory, the files are not found
	a, err := ReadProfile(home, profile)
	if err != nil {
		return nil, err
	}
	if a.UsesLogin {
		login, err := ReadLogin(home, profile)
		if err != nil {
			return nil, err
		}
		a = a.With(login)
	}

	a.Region = cmp.Or(region, a.Region)
	if a.Endpoint == "" || a.Region == "" || a.AccessKey == "" {
		return nil, fmt.Errorf("profile %q is missing endpoint_url, region or keys; "+
			"run `mica login URL --profile %s` with the address of that cloud's web console", profile, profile)
	}
	if isAWS(a.Endpoint) {
		return nil, fmt.Errorf("the endpoint %s of profile %q belongs to AWS, not to Mica", a.Endpoint, profile)
	}
	return a.Connect()
}
