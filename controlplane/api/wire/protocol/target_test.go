package protocol

import "testing"

func TestTargets(t *testing.T) {
	long, short := &Service{Target: "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101"}, &Service{Target: "AmazonSSM"}
	for _, c := range []struct {
		of             *Service
		header, action string
	}{
		{short, "AmazonSSM.GetParameter", "GetParameter"}, {short, "AmazonSS.GetParameter", ""}, {short, "SSM.GetParameter", ""}, {short, ".GetParameter", ""}, {short, "AmazonSSM", ""},
		{long, "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101.GetTrail", "GetTrail"}, {long, "CloudTrail_20131101.GetTrail", "GetTrail"}, {long, "20131101.GetTrail", ""},
	} {
		if got, ok := c.of.targeted(c.header); ok != (c.action != "") || (ok && got != c.action) {
			t.Errorf("%s of %s: %q %v, want %q", c.header, c.of.Target, got, ok, c.action)
		}
	}
}
