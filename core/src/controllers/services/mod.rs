//! The controllers of Endpoints, EndpointSlices and APIServices, and the objects that route to a Service.

pub(crate) mod api_services;
pub(crate) mod endpoints;
pub(crate) mod routes;
