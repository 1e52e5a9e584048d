import{a as I}from"/console/part-CNQE2BMY.js";import{D as g,P as y,r as $}from"/console/part-FFN34R6J.js";var f=r=>[...y.instances.values()].filter(e=>e.state!=="terminated"&&e.groups.includes(r)),R=r=>r.groups.toSorted((e,n)=>f(e).length-f(n).length)[0]??"";function V(r,e){if(!y.loaded)return $.reach.maybeShared;let n=f(r).filter(t=>t.id!==e?.id).map(t=>t.name||t.id);return n.length===0?"":$.reach.shared(n,e!==void 0)}var m="Created by the launch form",O=(r,e)=>g(r,"DeleteSecurityGroup",{GroupId:e}).then(()=>!0,()=>!1);async function q(r,e){let n=(await g(r,"CreateSecurityGroup",{GroupName:e.name,GroupDescription:m,VpcId:e.vpc||void 0})).text("groupId");try{e.ssh&&await g(r,"AuthorizeSecurityGroupIngress",{GroupId:n,IpProtocol:"tcp",FromPort:22,ToPort:22,CidrIp:"0.0.0.0/0"})}catch(t){throw await O(r,n),t}return n}var W={protocol:"tcp",from:22,to:22},b=r=>r.from===r.to?String(r.from):`${r.from}-${r.to}`,v=r=>b(r)+(r.protocol==="tcp"?"":`/${r.protocol}`);function F(r){let e=new Map;for(let n of r.replace(/\s*([-/])\s*/g,"$1").split(/[\s,;]+/).filter(t=>t!=="")){let[,t="0",u=t,G="tcp"]=/^(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/.exec(n.toLowerCase())??[],c={protocol:G,from:Number(t),to:Number(u)};if(c.from<1||c.to<c.from||c.to>65535)return new Error(I.badPort(n));e.set(v(c),c)}return[...e.values()]}var a=r=>/^[\w@%+=:,./-]+$/.test(r)?r:`'${r.replace(/'/g,"'\\''")}'`,s=r=>JSON.stringify(r),o=r=>s(r).replace(/([$%])\{/g,"$1$1{"),i=(r,e)=>e.filter(n=>n!==!1).join(r),d=r=>Object.entries({...r.name===""?{}:{Name:r.name},...r.tags}),w=r=>s([{ResourceType:"instance",Tags:d(r).map(([e,n])=>({Key:e,Value:n}))}]),x=r=>s([{DeviceName:r.root.device,Ebs:{VolumeSize:r.root.size}}]),p=(r,e,n)=>[...r.newGroup===null?[]:[e],...r.groups.map(n)],N=({newGroup:r})=>r===null?"":i("",[`group=$(aws ec2 create-security-group \\
  --group-name ${r.name} \\
  --description ${a(m)} \\
  `,r.vpc!==""&&`--vpc-id ${r.vpc} \\
  `,`--query GroupId --output text)
`,...r.ports.map(e=>`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" --protocol ${e.protocol} \\
  --port ${b(e)} --cidr 0.0.0.0/0
`)]),_=(r,e,n,t)=>`${i(`
    `,[`${r} {`,`protocol = "${e}"`,`from_port = ${n}`,`to_port = ${t}`,'cidr_blocks = ["0.0.0.0/0"]'])}
  }`,P=({newGroup:r})=>r===null?"":`${i(`
  `,['resource "aws_security_group" "this" {',`name = ${o(r.name)}`,r.vpc!==""&&`vpc_id = ${o(r.vpc)}`,...r.ports.map(e=>_("ingress",e.protocol,e.from,e.to)),_("egress","-1",0,0)])}
}
`,k=({newGroup:r})=>r===null?"":i("",[`group = ec2.create_security_group(
  GroupName=${s(r.name)},
  Description=${s(m)}`,r.vpc!==""&&`,
  VpcId=${s(r.vpc)}`,`)["GroupId"]
`,...r.ports.map(e=>`ec2.authorize_security_group_ingress(
  GroupId=group, IpProtocol="${e.protocol}",
  FromPort=${e.from}, ToPort=${e.to}, CidrIp="0.0.0.0/0")
`)]),l=r=>r.newGroup!==null||r.groups.length>0;function h(r,e,n){let t=n([],r.only?0:1,r.subnet||"subnet-...");return r.only?[t]:[n(e,0,""),t]}var S=(r,e)=>h(e,[r.subnet!==""&&`SubnetId=${r.subnet}`,l(r)&&`Groups=${p(r,'"$group"',a).join(",")}`],(n,t,u)=>i(",",[`DeviceIndex=${t}`,u!==""&&`SubnetId=${u}`,...n])).join(` \\
    `),T=(r,e)=>h(e,[r.subnet!==""&&`"SubnetId": ${s(r.subnet)}`,l(r)&&`"Groups": [${p(r,"group",s).join(", ")}]`],(n,t,u)=>`{${i(", ",[`"DeviceIndex": ${t}`,u!==""&&`"SubnetId": ${s(u)}`,...n])}}`).join(`,
    `),j=r=>r.lan===null?"":`resource "aws_launch_template" "this" {
  ${h(r.lan,[r.subnet!==""&&`subnet_id = ${o(r.subnet)}`,l(r)&&`security_groups = [${p(r,"aws_security_group.this.id",o).join(", ")}]`],(e,n,t)=>`${i(`
    `,["network_interfaces {",`device_index = ${n}`,t!==""&&`subnet_id = ${o(t)}`,...e])}
  }`).join(`
  `)}
}
`;function z(r){let e=i(` \\
  `,["aws ec2 run-instances",`--image-id ${r.image}`,`--instance-type ${r.type}`,r.count>1&&`--count ${r.count}`,r.key!==""&&`--key-name ${a(r.key)}`,r.lan!==null&&`--network-interfaces ${S(r,r.lan)}`,r.lan===null&&r.subnet!==""&&`--subnet-id ${r.subnet}`,r.lan===null&&l(r)&&`--security-group-ids ${p(r,'"$group"',a).join(" ")}`,r.profile!==""&&`--iam-instance-profile ${a(s({Name:r.profile}))}`,r.root.size>0&&`--block-device-mappings ${a(x(r))}`,r.data!==""&&`--user-data ${a(r.data)}`,d(r).length>0&&`--tag-specifications ${a(w(r))}`,r.numbering!==null&&"--query 'Instances[].InstanceId' --output text"]);if(r.numbering===null)return e;let n=`${a(`[{"Key":"Name","Value":${s(r.numbering.prefix).slice(0,-1)}`)}$n'"}]'`;return`n=${r.numbering.first}
for id in $(${e})
do
  aws ec2 create-tags --resources "$id" \\
    --tags ${n}
  n=$((n + 1))
done`}function D(r){let e=r.numbering===null?o(r.name):`${o(r.numbering.prefix).slice(0,-1)}\${count.index + ${r.numbering.first}}"`;return`${i(`
  `,['resource "aws_instance" "this" {',r.count>1&&`count = ${r.count}`,`ami = ${o(r.image)}`,`instance_type = ${o(r.type)}`,r.key!==""&&`key_name = ${o(r.key)}`,r.lan!==null&&"launch_template { id = aws_launch_template.this.id }",r.lan===null&&r.subnet!==""&&`subnet_id = ${o(r.subnet)}`,r.lan===null&&l(r)&&`vpc_security_group_ids = [${p(r,"aws_security_group.this.id",o).join(", ")}]`,r.profile!==""&&`iam_instance_profile = ${o(r.profile)}`,r.root.size>0&&`root_block_device { volume_size = ${r.root.size} }`,r.data!==""&&`user_data = ${o(r.data)}`,d(r).length>0&&`tags = { ${d(r).map(([n,t])=>n==="Name"?`Name = ${e}`:`${o(n)} = ${o(t)}`).join(", ")} }`])}
}`}function L(r){let e=`ec2.run_instances(
  ${i(`,
  `,[`ImageId=${s(r.image)}`,`InstanceType=${s(r.type)}`,`MinCount=${r.count}, MaxCount=${r.count}`,r.key!==""&&`KeyName=${s(r.key)}`,r.lan!==null&&`NetworkInterfaces=[${T(r,r.lan)}]`,r.lan===null&&r.subnet!==""&&`SubnetId=${s(r.subnet)}`,r.lan===null&&l(r)&&`SecurityGroupIds=[${p(r,"group",s).join(", ")}]`,r.profile!==""&&`IamInstanceProfile=${s({Name:r.profile})}`,r.root.size>0&&`BlockDeviceMappings=${x(r)}`,r.data!==""&&`UserData=${s(r.data)}`,d(r).length>0&&`TagSpecifications=${w(r)}`])})`;return r.numbering===null?e:`launched = ${e}["Instances"]
for n, i in enumerate(launched, ${r.numbering.first}):
  ec2.create_tags(Resources=[i["InstanceId"]],
    Tags=[{"Key": "Name", "Value": ${s(r.numbering.prefix)} + str(n)}])`}var H={"AWS CLI":r=>N(r)+z(r),Terraform:r=>P(r)+j(r)+D(r),boto3:r=>k(r)+L(r)};export{f as a,R as b,V as c,m as d,O as e,q as f,W as g,v as h,F as i,a as j,d as k,H as l};
