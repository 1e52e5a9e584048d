package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
)

func init() {
	fixtures["ssm"] = func(w *world) {
		do[ssm.PutParameterResult](w, "ssm:PutParameter", &ssm.PutParameterRequest{
			Name: new("/app/db"), Type: new("String"), Value: new("v"), Tags: []*ssm.Tag{{Key: new("team"), Value: new("a")}},
		})
		w.set(map[string]string{"Name": "/app/db", "Path": "/app/db", "ResourceId": "/app/db"})
	}
}
