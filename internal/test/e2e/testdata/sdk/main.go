// Command sdk launches an instance with a role by Amazon's SDK for Go, prints its profile, and removes it all.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/iam"
)

func must[T any](out T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return out
}

func main() {
	config := aws.Config{Region: os.Getenv("AWS_DEFAULT_REGION"), BaseEndpoint: new(os.Getenv("MICA_ENDPOINT")), Credentials: aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) {
		return aws.Credentials{AccessKeyID: os.Getenv("AWS_ACCESS_KEY_ID"), SecretAccessKey: os.Getenv("AWS_SECRET_ACCESS_KEY")}, nil
	})}
	ctx, compute, access, name := context.Background(), ec2.NewFromConfig(config), iam.NewFromConfig(config), new("web")
	must(access.CreateRole(ctx, &iam.CreateRoleInput{RoleName: name, AssumeRolePolicyDocument: &os.Args[2]}))
	must(access.CreateInstanceProfile(ctx, &iam.CreateInstanceProfileInput{InstanceProfileName: name}))
	must(access.AddRoleToInstanceProfile(ctx, &iam.AddRoleToInstanceProfileInput{InstanceProfileName: name, RoleName: name}))
	made := must(compute.RunInstances(ctx, &ec2.RunInstancesInput{ImageId: &os.Args[1], MinCount: aws.Int32(1), MaxCount: aws.Int32(1), IamInstanceProfile: &types.IamInstanceProfileSpecification{Name: name}}))
	it := &ec2.DescribeInstancesInput{InstanceIds: []string{*made.Instances[0].InstanceId}}
	fmt.Println(*must(ec2.NewInstanceRunningWaiter(compute).WaitForOutput(ctx, it, 5*time.Minute)).Reservations[0].Instances[0].IamInstanceProfile.Arn)
	must(compute.TerminateInstances(ctx, &ec2.TerminateInstancesInput{InstanceIds: it.InstanceIds}))
	must(ec2.NewInstanceTerminatedWaiter(compute).WaitForOutput(ctx, it, 5*time.Minute))
	must(access.RemoveRoleFromInstanceProfile(ctx, &iam.RemoveRoleFromInstanceProfileInput{InstanceProfileName: name, RoleName: name}))
	must(access.DeleteInstanceProfile(ctx, &iam.DeleteInstanceProfileInput{InstanceProfileName: name}))
	must(access.DeleteRole(ctx, &iam.DeleteRoleInput{RoleName: name}))
}
