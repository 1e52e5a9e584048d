package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"

func init() {
	fixtures["cloudformation"] = func(w *world) {
		const template = "Resources: {Queue: {Type: AWS::SQS::Queue}}"
		do[cloudformation.CreateStackOutput](w, "cloudformation:CreateStack", &cloudformation.CreateStackInput{
			StackName: new("fixture"), TemplateBody: new(template), Tags: []*cloudformation.Tag{{Key: new("team"), Value: new("a")}},
		})
		w.set(map[string]string{"StackName": "fixture", "TemplateBody": template})
	}
}
