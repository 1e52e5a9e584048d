import{X as r}from"/console/part-VLQPC547.js";var s=async o=>(await r(o,"jobs","MicaJobs.ListJobs",{})).Jobs??[],e=(o,n)=>r(o,"jobs","MicaJobs.CancelJob",{JobId:n});export{s as a,e as b};
