import{a}from"/console/part-XJ4UJ54V.js";import"/console/part-TG2F5BPD.js";import"/console/part-O25PWVDF.js";export{a as Ceph};
