package kit

import (
	"reflect"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
)

func TestOnlyPlainTagActionsAreDerived(t *testing.T) {
	for _, test := range []struct {
		reason            string
		derive            func(TagActions, reflect.Type, reflect.Type) tagHandler
		request, response any
		want              bool
	}{
		{"an ARN and tags", tagChanger, sns.TagResourceRequest{}, sns.TagResourceResponse{}, true},
		{"an ARN and keys", tagChanger, sns.UntagResourceRequest{}, sns.UntagResourceResponse{}, true},
		{"an ARN", tagLister, sns.ListTagsForResourceRequest{}, sns.ListTagsForResourceResponse{}, true},
		{"a type and an ID", tagChanger, route53.ChangeTagsForResourceRequest{}, route53.ChangeTagsForResourceResponse{}, false},
		{"pages", tagLister, config.ListTagsForResourceRequest{}, config.ListTagsForResourceResponse{}, false},
	} {
		handler := test.derive(nil, reflect.TypeOf(test.request), reflect.TypeOf(test.response))
		if got := handler != nil; got != test.want {
			t.Errorf("a request with %s: derived is %t, want %t", test.reason, got, test.want)
		}
	}
}
